# The listeners with their bugs are made from the correct one. labs/failure-tests/answers/bugs.yaml explains how.
source: labs/spring-failure-tests/given/shipping/CorrectListener.java
editsOfAll:
  - replace: |2
       * The listener that a test gets as {@code CORRECT}. Reading it would spoil the search.
    with: |2
       * An exercise: this listener has a bug, so don't use it at work.
copies:
  - name: Listener1
    tags: [properties, listener, handler]
    edits:
      - replace: |2
                  spring.kafka.listener.auth-exception-retry-interval=1s
        with: ""
  - name: Listener2
    tags: [properties, listener, handler]
    edits:
      - replace: |2
          import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
        with: ""
      - replace: |2
                  work.process(record.key(), Integer.parseInt(record.value()));
        with: |2
                  try {
                      work.process(record.key(), Integer.parseInt(record.value()));
                  } catch (NumberFormatException e) {
                      template.send("readings-dlt", record.key(), record.value());
                  }
      - replace: |2
                  var deadLetters = new DeadLetterPublishingRecoverer(template);
                  var handler = new DefaultErrorHandler(deadLetters, new FixedBackOff(10, 2));
                  handler.addNotRetryableExceptions(NumberFormatException.class);
                  return handler;
        with: |2
                  return new DefaultErrorHandler((record, failure) ->
                      template.send("readings-dlt", (String) record.key(), (String) record.value()),
                      new FixedBackOff(10, 2));
  - name: Listener3
    tags: [properties, listener, handler]
    edits:
      - replace: |2+
          package shipping;

        with: |2
          package shipping;

          import java.net.SocketTimeoutException;
      - replace: |2
          import org.springframework.kafka.listener.DefaultErrorHandler;
        with: |2
          import org.springframework.kafka.listener.DefaultErrorHandler;
          import org.springframework.kafka.support.Acknowledgment;
      - replace: |2
                  spring.kafka.listener.auth-exception-retry-interval=1s
        with: |2
                  spring.kafka.listener.auth-exception-retry-interval=1s
                  spring.kafka.listener.ack-mode=manual_immediate
      - replace: |2
              void process(ConsumerRecord<String, String> record) throws Exception {
                  work.process(record.key(), Integer.parseInt(record.value()));
        with: |2
              void process(ConsumerRecord<String, String> record, Acknowledgment ack) throws Exception {
                  try {
                      work.process(record.key(), Integer.parseInt(record.value()));
                      ack.acknowledge();
                  } catch (SocketTimeoutException e) {
                      // The service is only slow. We don't acknowledge, so we get this reading again.
                  }
      - replace: |2
                  handler.addNotRetryableExceptions(NumberFormatException.class);
        with: |2
                  handler.addNotRetryableExceptions(NumberFormatException.class);
                  handler.setCommitRecovered(true);
