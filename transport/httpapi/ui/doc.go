// Package ui serves the files of the web page, which are embedded in the program.
//
// The sources are in src. "make ui" bundles them into dist, which is committed, so that Go alone builds rota.
//
// # What it promises
//
//   - /ui/assets/NAME is a file with a hash of its content in its name. Browsers may keep it for a year.
//     An unknown name is answered with 404.
//   - /ui/licenses.txt has the licences of the libraries in the bundle.
//   - Every other path is the shell, index.html, since the routes are the client's. Browsers revalidate it.
//   - Every answer forbids inline code and requests to other origins, by its Content-Security-Policy.
//   - A file is read when it is first asked for, and compressed once. Starting the program costs nothing.
//
// It checks no credentials: that is up to the server that mounts it.
package ui
