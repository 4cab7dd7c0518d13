lab: "16"
name: zookeeper
title: ZooKeeper
packageName: minibroker.zookeeper
minutes: 120
learn: how brokers elect a controller with ZooKeeper's ephemeral nodes and watches, and why it needs an epoch
moment: Three brokers run your classes on a real ZooKeeper. The controller is killed, another one takes over, and stock clients continue.

steps:
  - number: 1
    title: Elect the controller
    kind: core
    minutes: 45
    file: ControllerElection.java
    member: start
    yours: true
    hints:
      - level: question
        text: |
          When you read /controller, it is either missing, yours, or somebody else's. What do you do in each case? And what makes
          you read it again?
      - level: idea
        text: |
          Write one method that reads /controller and registers itself as the watch. Only this method sets your epoch field. If
          the node is missing, read /controller_epoch and then write both nodes in one transaction. You don't need the result of
          that write: whoever wins, your watch fires, and you see who owns the node.
      - level: code
        text: |
          look:   zooKeeper.read(Nodes.CONTROLLER, this::look, node -> ...)
                  epoch is Nodes.epochIn(node) if node.owner() == zooKeeper.sessionId(), and otherwise NO_EPOCH.
                  If the node is yours and the epoch has changed: onElected.run(). If the node is missing: claim.
          claim:  read Nodes.CONTROLLER_EPOCH; last is its version(). Then write one list with
                  Op.createEphemeral(Nodes.CONTROLLER, Nodes.controllerText(brokerId, last + 1)) and
                  Op.set(Nodes.CONTROLLER_EPOCH, String.valueOf(last + 1), last)

  - number: 2
    title: Notice that a broker is gone
    kind: core
    minutes: 20
    file: BrokerWatch.java
    member: watch
    hints:
      - level: question
        text: |
          Your watch has fired, and you've asked for the new list. What do you know until it arrives?
      - level: idea
        text: |
          watch() registers itself as the watch. It first forgets the old list, and stores the new one when it arrives. fencings()
          goes through the brokers in the image. Note that their ids are numbers, but node names are strings.
      - level: code
        text: |
          watch:     alive = null; zooKeeper.children(Nodes.BROKER_IDS, this::watch, names -> { alive = names; onChange.run(); })
          fencings:  none if alive is null. Otherwise a record for each broker with
                     !broker.fenced() && !alive.contains(String.valueOf(broker.id()))

  - number: 3
    title: Fence the old controller
    kind: core
    minutes: 15
    file: ControllerFence.java
    member: write
    hints:
      - level: question
        text: |
          A broker can be paused between any two requests. So how many requests can your method safely send?
      - level: idea
        text: |
          Send one transaction whose first operation checks /controller_epoch. If it is rejected, the failed path tells you
          whether the check was the reason.
      - level: code
        text: |
          Copy ops into an ArrayList, and add Op.check(Nodes.CONTROLLER_EPOCH, epoch) at index 0.
          DONE is NONE, and CONNECTION_LOST is REQUEST_TIMED_OUT. REJECTED is NOT_CONTROLLER if failedPath() equals
          Nodes.CONTROLLER_EPOCH, and otherwise INVALID_UPDATE_VERSION.

breaks:
  main: minibroker.zookeeper.ItBreaks
  mistake: null
