// Package ui serves the files of the web UI, which are embedded in the program.
//
// The sources are in src. "make ui" bundles them into dist, which is committed so that building rota requires only Go.
//
// # Guarantees
//
//   - The name of each file in /ui/assets/ contains a hash of its content, so browsers may cache it for a year. An
//     unknown name gets 404.
//   - /ui/licenses.txt contains the licenses of the bundled libraries.
//   - Every other path serves index.html, because routing is done in the browser. Browsers revalidate that file.
//   - The Content-Security-Policy of every response forbids inline code and requests to other origins.
//   - A file is read and compressed once, on its first request, so the package adds nothing to the program's startup
//     time.
//
// The package checks no credentials; the server that mounts it must do that.
package ui
