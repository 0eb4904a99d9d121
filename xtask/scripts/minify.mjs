// Minifies scripts and style sheets in place: node xtask/scripts/minify.mjs FOLDER FILE…
// esbuild's own command is a batch file on Windows, and either a script or a binary elsewhere.
import { build } from "esbuild";

const [folder, ...files] = process.argv.slice(2);
await build({ entryPoints: files, outbase: folder, outdir: folder, minify: true, charset: "utf8", allowOverwrite: true });
