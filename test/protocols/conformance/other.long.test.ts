import { describe } from 'vitest';
import { protocols } from '../../../src/protocols/registry.ts';
import { CORE, conformanceTests } from './suite.ts';

for (const protocol of protocols.filter(({ name }) => !CORE.includes(name))) {
  describe(protocol.name, () => conformanceTests(protocol));
}
