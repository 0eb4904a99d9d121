// Runs several files of tests in one process: node e2e/batch.mjs tests/time.test.mjs tests/write.test.mjs
await Promise.all(process.argv.slice(2).map((file) => import(`./${file}`)));
