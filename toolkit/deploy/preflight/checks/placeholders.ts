import { failure, ok } from '../../../../checks/compliance/finding';
import { placeholdersIn } from '../../../../config/placeholders';
import type { Check } from '../../../operate/doctor/check';
import { counted } from '../../../text';

export const placeholders: Check = {
  id: 'placeholders',
  why: 'bootstrap and init refuse an environment with example values.',
  run: async ({ environment, project }) => {
    const found = placeholdersIn(environment, project.organization);
    if (found.length === 0) return ok('none');
    const fixes = [...new Set(found.map(({ instead }) => instead))].map((fix) => {
      const places = found.filter(({ instead }) => instead === fix).map(({ place }) => place);
      return `${places.join(', ')}: ${fix}`;
    });
    return failure(counted(found.length, 'example value'), fixes.join('\n'));
  },
};
