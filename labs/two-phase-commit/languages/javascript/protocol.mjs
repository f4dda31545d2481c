import { defineCommit } from './checks.mjs';
import { Coordinator, Participant } from './commit.mjs';

export default defineCommit(Coordinator, Participant);
