// A setup file. Test files share a process, in which the variables of one file's scenarios would be masked in the next.
import { forgetSecrets } from '../../src/core/base/text/secrets.ts';

forgetSecrets();
