import { synth } from 'strongroom';
import config from './strongroom.config';

synth(config);
