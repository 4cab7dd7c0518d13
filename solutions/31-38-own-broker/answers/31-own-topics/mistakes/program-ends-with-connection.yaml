seen: "The program ends with an EOFException when the first client closes its connection"
step: 1
file: Server.java
replace: "new Thread(() -> serve(socket, handler)).start();"
with: "try { Frames.read(new DataInputStream(socket.getInputStream())); } catch (EOFException e) { throw new RuntimeException(e); }"
caughtBy: VersionsCheck.offers
message: "closes that connection without sending anything"
