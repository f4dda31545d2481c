import { defineCommit } from './checks.mjs';
import { Coordinator, Participant } from './commit.mts';

export default defineCommit(Coordinator, Participant);
