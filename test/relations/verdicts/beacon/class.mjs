import { defineProtocol, Node } from 'splitbrain';
import cell from './cell.mjs';
import { protocolFor } from './member.mjs';

export default protocolFor(cell, { defineProtocol, Node });
