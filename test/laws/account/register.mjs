// An async program with one leader, which holds every key and reports what it applies.
export default (node) => {
  const values = {};
  let index = 0;
  if (node.name === 'n1') node.becomes('leader', 1);
  node.serve(({ f, key, value }) => {
    if (node.name !== 'n1') return { outcome: 'redirect', hint: 'n1' };
    if (f === 'read') return { outcome: 'ok', value: values[key] ?? null };
    values[key] = value;
    index += 1;
    node.report({ observe: 'apply', index, command: `${key}=${value}` });
    return { outcome: 'ok', value: null };
  });
};
