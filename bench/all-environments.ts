import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkStacks } from '../checks/guardrails/check';
import { synthesize } from '../synth/synthesize';

/** What `cdktf synth` runs: every environment synthesized and checked. */
const outdir = mkdtempSync(join(tmpdir(), 'strongroom-bench-'));
const { stacks, write } = synthesize({ outdir });
checkStacks(stacks);
write();
rmSync(outdir, { recursive: true });
