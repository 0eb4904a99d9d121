// Runs several test files in one process. Their paths are relative to tests/browser.
await Promise.all(process.argv.slice(2).map((file) => import(`../${file}`)));
