seen: "The program prints in an endless loop"
step: 1
file: Main.java
replace: "var state = new State();"
with: "var state = new State(); while (state != null) { System.out.println(\"waiting \".repeat(100)); }"
caughtBy: VersionsCheck.offers
message: "prints without end"
