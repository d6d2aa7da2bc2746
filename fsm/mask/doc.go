// Package mask replaces secrets in text and in streams.
//
// A [Set] finds each of its secrets as it is, line by line if it has several lines, and in the encodings that [Forms]
// lists. It does not find secrets shorter than [MinLength], or other transformations of a secret. Masking therefore
// prevents accidents; it does not keep a secret from the author of a job that uses it.
//
// Long values are searched for in pieces of at most [MaxPattern] bytes. That bounds the work for each byte of text and
// the bytes that a [Stream] holds back. Matches that overlap or touch become one [Marker].
//
// A nil *Set masks nothing and costs nothing. Apply must not use this package, because its results may change between
// versions.
package mask
