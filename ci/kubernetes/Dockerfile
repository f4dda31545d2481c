# An image of a project that has splitbrain as a dependency. Build it in the project's root, and list node_modules in
# .dockerignore.
FROM node:26-slim
WORKDIR /app
# Everything is copied first, because splitbrain may be installed from a tarball in the project.
COPY . .
RUN npm ci --no-audit --no-fund
USER 1000:1000
# Printed commands must work on a developer's machine.
ENV SPLITBRAIN_RECIPE=1
# Node is process 1, so it gets SIGTERM on eviction. A missing package is an error, not a download.
ENTRYPOINT ["node", "node_modules/splitbrain/bin/splitbrain.js"]
