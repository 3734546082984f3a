// Package officialdocs makes the documents that the office signs, such as minutes and notices, and takes them from draft to
// issued. [Service] does this for the REST API and for the sample room. It may import engine, files and notify, but not
// net/http, web or app. The rules of the steps are in shared/domain/official.
//
// The packages below it do not import engine or this package. Package record derives the facts from the event log, generator
// words them, decree30 lays them out, faircopy prepares a text that was written elsewhere, and signing and pades add signatures.
package officialdocs
