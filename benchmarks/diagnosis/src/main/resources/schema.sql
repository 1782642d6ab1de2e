create table event (id int primary key, name text, price int);
insert into event select id, 'Concert ' || id, 20 + id % 80 from generate_series(1, 1000) id;
create table reservation (id serial primary key, event int, price int);

-- Only faults use these.
create table exchange_rate as select 1.1 as rate;
create table sales as select 0 as total;
create table audit (at timestamp default now());
create unlogged table customer (email text) with (parallel_workers = 0);
