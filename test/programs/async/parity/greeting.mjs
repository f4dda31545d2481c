const greet = () => 'hello';

export { greet as 'module.exports' };
