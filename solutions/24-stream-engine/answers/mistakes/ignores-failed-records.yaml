seen: "KAFKA-4473: the exception in the callback was only logged"
step: 3
file: AtLeastOnce.java
replace: "failure = exception;"
with: ""
caughtBy: AtLeastOnceCheck.noticesFailure
message: "flush returns normally"
breaks: "The right offset. The committed offset points just past the last record whose results are stored."
evidence: null
