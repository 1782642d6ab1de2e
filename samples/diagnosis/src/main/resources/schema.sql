create table ticket (id int primary key, price int) as select x, 20 + mod(x, 80) from system_range(1, 1000);
-- Stands for the time that a real database takes.
create alias delay for 'java.lang.Thread.sleep(long)';
