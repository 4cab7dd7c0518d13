package shipping.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Runs the {@link Monitor}. Its settings are in {@code application.properties}. */
@SpringBootApplication
public class Application {
    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    /** Replace this with your own work. */
    @Bean
    Work work() {
        return (container, celsius) -> System.out.println(container + " has " + celsius + " degrees");
    }
}
