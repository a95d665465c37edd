import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { testUnless } from '../conditions';

const onLinux = testUnless(process.platform !== 'linux' && 'this is not Linux');

onLinux('a region can start nodes after another region has deleted the cached image', () => {
  const home = mkdtempSync(join(tmpdir(), 'machine-image-'));
  // The name for an empty list of archives.
  const cached = join(home, 'strongroom/machine-image-e3b0c44298fc');
  const files = [
    'layer',
    'io.containerd.metadata.v1.bolt/meta.db',
    'io.containerd.snapshotter.v1.overlayfs/metadata.db',
  ];
  for (const file of files) {
    mkdirSync(dirname(join(cached, file)), { recursive: true });
    writeFileSync(join(cached, file), file);
  }
  mkdirSync(join(home, 'strongroom/strongroom-1'));
  const node = join(home, 'node');
  const program = `const { copyMachineImage, machineImage } = require('./region/machine-image');
    const [, cached, node] = process.argv;
    machineImage([]).then((image) => {
      fs.rmSync(cached, { recursive: true });
      return copyMachineImage(image, node);
    });`;

  execFileSync(process.execPath, ['-r', 'tsx/cjs', '-e', program, cached, node], {
    cwd: join(__dirname, '../..'),
    env: { ...process.env, XDG_CACHE_HOME: home, STRONGROOM_CGROUP: 'strongroom-1' },
  });

  expect(files.map((file) => readFileSync(join(node, file), 'utf8'))).toEqual(files);
});
