seen: "each broker waits for exactly the configured time"
step: 3
file: ElectionTimeouts.java
replace: |
  return electionMs + random.nextInt(electionMs);
          // end::step3
      }

      /** Returns how long a node waits before it asks again after an election that nobody can win: at most {@code backoffMs}. */
      long randomBackoffMs(RandomGenerator random) {
          // lesson::step3[todo="a random time"]
          return 1 + random.nextInt(backoffMs);
with: |
  return electionMs;
          // end::step3
      }

      /** Returns how long a node waits before it asks again after an election that nobody can win: at most {@code backoffMs}. */
      long randomBackoffMs(RandomGenerator random) {
          // lesson::step3[todo="a random time"]
          return backoffMs;
caughtBy: WaitCheck.soon
message: "all brokers wait the same time"
breaks: "Elections end. If a majority of the brokers can talk to each other, one of them soon becomes the controller."
