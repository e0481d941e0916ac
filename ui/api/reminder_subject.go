package api

func reminderSubject() subject { return subject{} }
