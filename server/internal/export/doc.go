// Package export takes a person's data out of a room: a meeting pack, paper forms, an archive package, or everything
// in open formats. A [Job] checks the request and then streams one file, holding one document or meeting at a time.
// [Verify] checks an exported ZIP file offline.
//
// Below it are the formats of the exports, the PDF of a person's notes, and the workbook of units and people. They may
// import engine, files and officialdocs, but not web or app.
package export
