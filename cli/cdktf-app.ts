import { checkStacks, findingText } from '../checks/guardrails/check';
import type { ProjectConfig } from '../config/define-config';
import { readProject } from '../config/project';
import { writeUnchecked } from '../synth/base-branch';
import { findProjectRoot } from '../synth/load-project';
import { runProgram } from '../synth/run-program';
import { synthesize } from '../synth/synthesize';
import { refuseChanges } from '../toolkit/review/refused-changes';
import { terminal } from './terminal/terminal';

/**
 * Synthesizes all environments of a project, for `cdktf synth`, `cdktf diff` and `cdktf deploy`. If a guardrail has a finding, it writes
 * nothing, and the process exits with 2. After a refused change or any other mistake, it exits with 1.
 *
 * @example
 * import config from './strongroom.config';
 * synth(config);
 */
export function synth(config: ProjectConfig): void {
  void runProgram(() => {
    const project = readProject(config, findProjectRoot() ?? process.cwd());
    const synthesis = synthesize({ project });
    if (process.env[writeUnchecked]) synthesis.write();
    const { findings } = checkStacks(synthesis.stacks, project);
    if (findings.length > 0) {
      console.error(findings.map(findingText).join('\n'));
      process.exitCode = 2;
      return;
    }
    refuseChanges({ project, io: terminal }, synthesis.stacks);
    synthesis.write();
  });
}
