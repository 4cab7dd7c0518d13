seen: "sync answers the members that wait, but does not forget them; the next join answers them once more"
step: 1
file: ClassicGroup.java
replace: "return state == State.STABLE ? answerWaiting(Errors.NONE) : Map.of();"
with: |
  var answers = new LinkedHashMap<String, Errors>();
          waiting.forEach(id -> answers.put(id, Errors.NONE));
          return state == State.STABLE ? answers : Map.of();
caughtBy: GenerationCheck.page
message: "Forget who was waiting as soon as they are answered"
breaks: "Together. A generation begins when all members have joined it, and not before."
