seen: "a broker that no longer leads looks at its high watermark first"
step: 3
file: AcksAll.java
replace: "if (!isLeading) {"
with: "if (!isLeading && highWatermark < requiredOffset) {"
caughtBy: AcksAllCheck.noLongerLeads
message: "isLeading is ignored"
breaks: "An acknowledgement is a promise. With `acks=all`, only committed records are acknowledged."
