# A broker in a container. Build the jar first; the context is the folder mini-broker:
#
#   mvn -pl mini-broker -am package -DskipTests
#   docker build -t mini-broker -f mini-broker/deploy/Dockerfile mini-broker
#   docker run -p 127.0.0.1:9092:9092 mini-broker

ARG JDK_IMAGE=eclipse-temurin:25
ARG BASE_IMAGE=debian:bookworm-slim

FROM ${JDK_IMAGE} AS java
ARG FOR_BROKER=java.base,java.logging,java.management,java.security.jgss,java.security.sasl,jdk.management,jdk.unsupported
# java.desktop has java.beans, without which the exporter cannot read its rules
ARG FOR_EXPORTER=java.desktop,java.instrument,jdk.httpserver
# jlink needs a new folder, and Temurin's own JDK is in /opt/java
RUN jlink --add-modules $FOR_BROKER,$FOR_EXPORTER \
        --no-header-files --no-man-pages --output /opt/runtime
# Two small programs for Kubernetes, and a copy of the probe, which starts faster if it need not open the large jar.
COPY target/mini-broker.jar deploy/image/*.java /opt/sources/
RUN javac -proc:none -cp /opt/sources/mini-broker.jar -d /opt/tools /opt/sources/*.java \
    && cd /opt/tools && jar -xf /opt/sources/mini-broker.jar minibroker/HealthProbe.class

FROM ${BASE_IMAGE}
COPY --from=java /opt/runtime /opt/java
ENV PATH=/opt/java/bin:$PATH
WORKDIR /opt/mini-broker
COPY target/mini-broker.jar config/jvm.options deploy/image/broker deploy/image/probe deploy/image/witness ./
COPY --from=java /opt/tools tools
# Prometheus' exporter runs only if the command has @metrics
COPY target/jmx_prometheus_javaagent-*.jar jmx-exporter.jar
COPY config/jmx-exporter.yaml deploy/image/metrics ./
# Kafka's image expects its properties file in the same place
COPY deploy/image/server.properties /mnt/shared/config/

# The broker starts from a cache of classes that are loaded and linked ahead of time. The rehearsal that lists them can time out
# on a slow machine; the broker then does without. With -XX:AOTMode=create in place of -Xshare:dump, JDK 25.0.3 would still run
# the cached classes after somebody has replaced the jar.
RUN timeout -s KILL 180 java -XX:DumpLoadedClassList=classes.txt -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
        -jar mini-broker.jar --rehearse \
    && java @jvm.options --add-modules=java.instrument -Xshare:dump -XX:+AOTClassLinking -XX:SharedClassListFile=classes.txt \
        -XX:SharedArchiveFile=mini-broker.aot -Xlog:disable -cp /opt/mini-broker/mini-broker.jar \
    || { rm -f mini-broker.aot; echo "This image has no AOT cache, so its broker starts more slowly."; }; rm -f classes.txt

# A number instead of a name, because Kubernetes cannot see from a name that the user is not root.
RUN install -d -o 10001 -g 10001 /var/lib/mini-broker
USER 10001:10001
VOLUME /var/lib/mini-broker
EXPOSE 9092

# Java is process 1, so SIGTERM reaches the broker and stops it cleanly. The options are in the two files.
ENTRYPOINT ["java", "@/opt/mini-broker/jvm.options", "@/opt/mini-broker/broker"]
