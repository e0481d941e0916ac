package api

func hostingSubject() subject { return subject{} }
