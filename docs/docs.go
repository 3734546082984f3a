// Package docs embeds the Vietnamese user guides, so that the client's help shows the same files as the documentation.
package docs
