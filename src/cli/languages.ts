/** A language that has a client library and a starter program, in `clients/NAME` in the package. */
export interface Language {
  readonly files: readonly string[];
  /** The command that starts the program, in scenario syntax. */
  readonly run: string;
  /** The build command, or null if the language needs none. */
  readonly compile: string | null;
}

export const languages: Readonly<Record<string, Language>> = {
  python: { files: ['main.py', 'node.py'], run: '[python3, main.py]', compile: null },
  javascript: { files: ['main.mjs', 'node.mjs'], run: '[node, main.mjs]', compile: null },
  go: { files: ['go.mod', 'main.go', 'node/node.go'], run: '[./program]', compile: 'go build' },
  rust: {
    files: ['Cargo.toml', 'src/main.rs', 'src/node.rs'],
    run: '[target/release/program]',
    compile: 'cargo build --release',
  },
  java: {
    files: ['Main.java', 'Node.java', 'Json.java'],
    // These flags make JVM startup several times faster, which matters because the program restarts after every crash.
    run: "[java, '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', Main]",
    compile: 'javac *.java',
  },
};
