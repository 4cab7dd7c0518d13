package brokerfromscratch.testkit.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testcontainers.DockerClientFactory;

/**
 * Checks the Docker engine of this machine before anything is started. Testcontainers itself would try for minutes if the
 * engine is missing, does not answer or cannot fetch an image. Kafka's image is never downloaded here.
 */
final class DockerEngine {
    private static final int TIMEOUT_S = 15;

    private DockerEngine() {}

    /**
     * Returns a client of the engine.
     *
     * @throws IllegalStateException within seconds, if there is no engine or if it does not have the image
     */
    static DockerClient with(String image) {
        var found = CompletableFuture.supplyAsync(() -> find(image), Thread.ofPlatform().daemon()::start);
        try {
            return found.get(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException(("the Docker engine did not answer within %d s. If it waits for an image "
                + "of Testcontainers, set the environment variable TESTCONTAINERS_RYUK_DISABLED=true").formatted(TIMEOUT_S), e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IllegalStateException known ? known
                : new IllegalStateException("the Docker engine cannot be used: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the Docker engine", e);
        }
    }

    /**
     * Returns a client of the engine. There is no time limit, because Testcontainers may have to download its own image first.
     *
     * @throws IllegalStateException if there is no engine
     */
    static DockerClient client() {
        try {
            return DockerClientFactory.instance().client();
        } catch (IllegalStateException e) {
            throw new IllegalStateException("no Docker engine can be used: is one running, and may this user access it? For "
                + "podman, set DOCKER_HOST. Docker 29 rejects an old org.testcontainers:testcontainers; use 2.0.5", e);
        }
    }

    private static DockerClient find(String image) {
        var client = client();
        try {
            client.inspectImageCmd(image).exec();
            return client;
        } catch (NotFoundException e) {
            throw new IllegalStateException(("the Docker engine does not have the image %1$s, which is not downloaded here. "
                + "Run docker pull %1$s, or choose an existing image with -Dkafka.image=NAME").formatted(image), e);
        }
    }
}
