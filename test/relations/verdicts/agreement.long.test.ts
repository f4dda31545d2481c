import { sampled } from '../../size.ts';
import { testAgreement } from './agreement.ts';
import { cellsOf } from './table.ts';

testAgreement([...sampled(cellsOf('class'), 3, 2), ...sampled(cellsOf('async'), 11, 6)]);
