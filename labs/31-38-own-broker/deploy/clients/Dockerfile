# Kafka's tools, the word count and the witness. They come from the Broker from Scratch repository,
# so its root is the build context. Your broker's image doesn't need any of this.
ARG JDK_IMAGE=eclipse-temurin:25
FROM ${JDK_IMAGE}
COPY target/lab/kafka-4.4.0 /opt/kafka
COPY labs/tools/lab-command/target/lab-command.jar mini-broker/deploy/image/Witness.java /opt/
COPY labs/31-38-own-broker/deploy/clients/client.sh /opt/
# An editor on Windows may have added carriage returns.
RUN tr -d '\r' < /opt/client.sh > /usr/bin/client && chmod 755 /usr/bin/client \
    && javac -proc:none -cp /opt/lab-command.jar -d /opt/witness /opt/Witness.java
USER 10001:10001
