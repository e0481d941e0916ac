package kvfs

// BeforeErasing is called before stored content is erased, so that the app can delete what it keeps outside the file
// system. It may block. Set it before any file is used.
var BeforeErasing = func() {}
