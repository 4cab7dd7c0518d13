seen: "The program prints in an endless loop"
step: 1
file: Main.java
replace: "var broker = "
with: "while (settings != null) { System.out.println(\"waiting \".repeat(100)); }\n        var broker = "
caughtBy: VersionsCheck.offers
message: "prints without end"
