import { describe } from 'vitest';
import { protocols } from '../../../src/protocols/registry.js';
import { CORE, conformanceTests } from './suite.js';

for (const protocol of protocols.filter(({ name }) => !CORE.includes(name))) {
  describe(protocol.name, () => conformanceTests(protocol));
}
