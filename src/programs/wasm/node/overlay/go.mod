// This file keeps `go build ./...` and `go mod tidy` in a user's module from reading this directory in node_modules.
module splitbrain/overlay
