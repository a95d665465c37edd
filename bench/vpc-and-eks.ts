import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App } from 'cdktf';
import { ClusterStack } from '../stacks/cluster-stack';
import { NetworkStack } from '../stacks/network-stack';
import { loadProject } from '../synth/load-project';

// Tutorials import classes from their package instead of from their files. The name of a package as argument shows what that costs.
const [, , barrel] = process.argv;
if (barrel) require(barrel);

/** The VPC and the cluster of one environment: what a program needs to be a peer of. */
const outdir = mkdtempSync(join(tmpdir(), 'strongroom-bench-'));
const app = new App({ outdir });
const [environment] = loadProject().environments;
new ClusterStack(app, environment!, new NetworkStack(app, environment!));
app.synth();
rmSync(outdir, { recursive: true });
