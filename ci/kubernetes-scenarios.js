// Prints who chooses the scenarios of the Kubernetes recipe. kubernetes/sweep.sh explains the three answers.
// Usage: node kubernetes-scenarios.js SHARDS.yaml
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { loadJobOptions } from '../dist/cli.js';

const DEFAULT_ARGUMENT = /^ *- scenarios\s*$/m;
const PROJECT_OPTION = /^--(no-)?project\b/;

const { defaultScenarios, operandsOf } = await loadJobOptions();

function isEdited(manifest) {
  if (!DEFAULT_ARGUMENT.test(manifest)) return true;
  const [_command, ...words] = parse(manifest).spec.template.spec.containers[0].args.map(String);
  return operandsOf(words).length > 1 || words.some((word) => PROJECT_OPTION.test(word));
}

if (isEdited(readFileSync(process.argv[2], 'utf8'))) console.log('edited');
else if ((await defaultScenarios('shard', [])) === '') console.log('project');
else console.log('default');
